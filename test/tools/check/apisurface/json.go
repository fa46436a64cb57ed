package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
)

// jsonDirective, followed by a command, marks the type that the command prints with --output=json.
const jsonDirective = "//apisurface:json "

// goPackage is a package as go list describes it.
type goPackage struct {
	ImportPath, Dir, Export string
	GoFiles                 []string
	DepOnly                 bool
}

// pluginJSON adds the JSON keys of every type in the plugin whose doc comment has the //apisurface:json directive.
func (t tree) pluginJSON(s surface) error {
	listed, err := t.goCommand("list", "-export", "-deps", "-json=ImportPath,Dir,Export,GoFiles,DepOnly", "./cmd/kubectl-application/...")
	if err != nil {
		return err
	}
	packages := map[string]goPackage{}
	for decoder := json.NewDecoder(bytes.NewReader(listed)); decoder.More(); {
		var p goPackage
		if err := decoder.Decode(&p); err != nil {
			return fmt.Errorf("decoding the output of go list: %w", err)
		}
		packages[p.ImportPath] = p
	}
	fset := token.NewFileSet()
	imports := importer.ForCompiler(fset, "gc", func(path string) (io.ReadCloser, error) { return os.Open(packages[path].Export) })
	for _, p := range packages {
		if p.DepOnly {
			continue
		}
		files := make([]*ast.File, len(p.GoFiles))
		for i, name := range p.GoFiles {
			if files[i], err = parser.ParseFile(fset, filepath.Join(p.Dir, name), nil, parser.ParseComments); err != nil {
				return err
			}
		}
		if err := s.addMarkedTypes(fset, files, imports); err != nil {
			return err
		}
	}
	return nil
}

// addMarkedTypes adds to s the JSON keys of each type in one package whose doc comment has the //apisurface:json
// directive, which names the plugin command that prints the type.
func (s surface) addMarkedTypes(fset *token.FileSet, files []*ast.File, imports types.Importer) error {
	typeOfCommand := map[string]string{}
	for _, file := range files {
		for _, declaration := range file.Decls {
			group, is := declaration.(*ast.GenDecl)
			if !is || group.Tok != token.TYPE || group.Doc == nil {
				continue
			}
			for _, comment := range group.Doc.List {
				if command, marked := strings.CutPrefix(comment.Text, jsonDirective); marked {
					typeOfCommand[command] = group.Specs[0].(*ast.TypeSpec).Name.Name
				}
			}
		}
	}
	if len(typeOfCommand) == 0 {
		return nil
	}
	checked, err := (&types.Config{Importer: imports}).Check(files[0].Name.Name, fset, files, nil)
	if err != nil {
		return err
	}
	for command, name := range typeOfCommand {
		s.addKeys("plugin-json "+command+" ", checked.Scope().Lookup(name).Type(), nil)
	}
	return nil
}

// addKeys adds the JSON keys that a value of type t has below path, and returns its JSON type. outer lists the enclosing
// types, to detect recursive types.
func (s surface) addKeys(path string, t types.Type, outer []types.Type) string {
	if named, is := types.Unalias(t).(*types.Named); is {
		if types.NewMethodSet(types.NewPointer(named)).Lookup(nil, "MarshalJSON") != nil {
			return named.Obj().Name()
		}
		if slices.Contains(outer, types.Type(named)) {
			return "recursive"
		}
		outer = append(outer, named)
	}
	switch t := t.Underlying().(type) {
	case *types.Pointer:
		return s.addKeys(path, t.Elem(), outer)
	case *types.Slice:
		return "array of " + s.addKeys(path+"[]", t.Elem(), outer)
	case *types.Map:
		return "map of " + s.addKeys(path+".*", t.Elem(), outer)
	case *types.Struct:
		for i := range t.NumFields() {
			field := t.Field(i)
			switch key, _, _ := strings.Cut(reflect.StructTag(t.Tag(i)).Get("json"), ","); {
			case key == "" && field.Embedded():
				s.addKeys(path, field.Type(), outer)
			case key != "-" && field.Exported():
				keyPath := path + "." + cmp.Or(key, field.Name())
				s[keyPath] = s.addKeys(keyPath, field.Type(), outer)
			}
		}
		return "object"
	case *types.Basic:
		if t.Info()&types.IsNumeric != 0 {
			return "number"
		}
		return t.Name()
	default:
		return "any"
	}
}
