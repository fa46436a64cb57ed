package crd

import (
	"fmt"
	"maps"
	"math"
	"regexp"
	"slices"
	"strings"

	structuralschema "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
)

// The types of OpenAPI.
const (
	objectType, arrayType, stringType    = "object", "array", "string"
	integerType, numberType, booleanType = "integer", "number", "boolean"
)

var typeNames = map[string]string{
	objectType: "an object", arrayType: "a list", stringType: "a string",
	integerType: "a whole number", numberType: "a number", booleanType: "a boolean",
}

// valueProblems describes the values of a wrong type and the malformed quantities, each with the form to write. The API
// server's own messages for them name OpenAPI types and regular expressions. No string is quoted, because it may be secret.
type valueProblems []string

func (p *valueProblems) find(path string, schema *structuralschema.Structural, value any) {
	if value == nil || len(*p) >= maxProblems {
		return
	}
	if problem := valueProblem(path, schema, value); problem != "" {
		*p = append(*p, path+" must be "+problem)
		return
	}
	switch value := value.(type) {
	case map[string]any:
		for _, name := range slices.Sorted(maps.Keys(value)) {
			if property, exists := schema.Properties[name]; exists {
				p.find(strings.TrimPrefix(path+"."+name, "."), &property, value[name])
			} else if entries := entriesOf(schema); entries != nil {
				p.find(path+"."+name, entries, value[name])
			}
		}
	case []any:
		for n := 0; schema.Items != nil && n < len(value); n++ {
			p.find(fmt.Sprintf("%s[%d]", path, n), schema.Items, value[n])
		}
	}
}

// metadataSchema describes the labels and annotations, which the schema of a CustomResourceDefinition omits.
func metadataSchema() *structuralschema.Structural {
	texts := structuralschema.Structural{AdditionalProperties: &structuralschema.StructuralOrBool{Structural: &structuralschema.Structural{}}}
	texts.Type, texts.AdditionalProperties.Structural.Type = objectType, stringType
	return &structuralschema.Structural{Properties: map[string]structuralschema.Structural{"labels": texts, "annotations": texts}}
}

// entriesOf returns the schema of a map's values, or nil if the schema does not describe a map.
func entriesOf(schema *structuralschema.Structural) *structuralschema.Structural {
	if schema.AdditionalProperties == nil {
		return nil
	}
	return schema.AdditionalProperties.Structural
}

var literals = map[string]*regexp.Regexp{
	integerType: regexp.MustCompile(`^-?(0|[1-9][0-9]{0,9})$`), booleanType: regexp.MustCompile(`^(true|false)$`),
}

// typeValue matches the values of a field named type, such as Recreate.
var typeValue = regexp.MustCompile(`^([A-Z][a-z]{1,15}){1,3}$`)

// valueProblem returns the words that follow "must be", or "" if the value has the right type.
func valueProblem(path string, schema *structuralschema.Structural, value any) string {
	got, want := typeOf(value), schema.Type
	switch {
	case isQuantity(schema):
		return quantityProblem(schema, value)
	case schema.XIntOrString && got != integerType && got != stringType:
		return "a whole number or a string, not " + describe(got, integerType)
	case want == "" || want == got:
		return ""
	case want == numberType && got == integerType:
		return ""
	}
	if allowed := allowedValues(schema); allowed != "" {
		return "one of " + allowed + ", not " + describe(got, want)
	}
	problem, label := typeNames[want]+", not "+describe(got, want), ""
	if !strings.HasSuffix(path, "]") {
		label = path[strings.LastIndex(path, ".")+1:] + ": "
	}
	switch text, _ := value.(string); {
	case want == stringType && got != objectType && got != arrayType:
		return problem + ": put the value in quotes"
	case literals[want] != nil && literals[want].MatchString(text):
		return problem + ": write " + label + text + ", without quotes"
	case schema.Properties["type"].Type == stringType && typeValue.MatchString(text):
		return problem + ": write " + label + "{type: " + text + "}"
	}
	return problem + ": write " + label + form(schema)
}

// allowedValues returns the list of values from a rule such as self in ["A", "B"], or "".
func allowedValues(schema *structuralschema.Structural) string {
	for _, validation := range schema.XValidations {
		if list, isList := strings.CutPrefix(validation.Rule, "self in ["); isList {
			return strings.TrimSuffix(list, "]")
		}
	}
	return ""
}

func typeOf(value any) string {
	switch value := value.(type) {
	case map[string]any:
		return objectType
	case []any:
		return arrayType
	case string:
		return stringType
	case bool:
		return booleanType
	case float64:
		if value != math.Trunc(value) {
			return numberType
		}
	}
	return integerType
}

// describe names the type of a value, in contrast to the wanted type.
func describe(got, want string) string {
	switch {
	case got == numberType && want == integerType:
		return "a fraction"
	case got == integerType:
		return typeNames[numberType]
	}
	return typeNames[got]
}

// form returns a template for a value of a schema, in YAML's flow style.
func form(schema *structuralschema.Structural) string {
	switch {
	case schema.Type == arrayType && schema.Items != nil:
		return "[" + form(schema.Items) + "]"
	case entriesOf(schema) != nil:
		return "{KEY: " + form(entriesOf(schema)) + "}"
	case schema.Type == objectType:
		return objectForm(schema)
	case schema.Type == booleanType:
		return "true"
	case schema.Type == integerType || schema.Type == numberType || schema.XIntOrString:
		return "NUMBER"
	}
	return `"..."`
}

// objectForm shows an object's name, value and required fields. If it has none of them, it shows the first field.
func objectForm(schema *structuralschema.Structural) string {
	var fields []string
	names := slices.Sorted(maps.Keys(schema.Properties))
	show := func(name string) string {
		property := schema.Properties[name]
		if property.Type == objectType {
			return name + ": {...}"
		}
		return name + ": " + form(&property)
	}
	for _, name := range names {
		isRequired := schema.ValueValidation != nil && slices.Contains(schema.ValueValidation.Required, name)
		if name == "name" || name == "value" || isRequired {
			fields = append(fields, show(name))
		}
	}
	switch {
	case len(names) == 0:
		fields = []string{"..."}
	case len(fields) == 0:
		fields = []string{show(names[0]), "..."}
	}
	return "{" + strings.Join(fields, ", ") + "}"
}

// isQuantity recognises a quantity by the units in its pattern, because it has no type of its own.
func isQuantity(schema *structuralschema.Structural) bool {
	return schema.ValueValidation != nil && strings.Contains(schema.ValueValidation.Pattern, "KMGTPE")
}

// byteSize matches the usual spellings of a size, such as 512MB and "1.5 GiB". Its groups are the number, the unit, and
// the unit's first letter.
var byteSize = regexp.MustCompile(`(?i)^([0-9]{1,12}(?:\.[0-9]{1,6})?) *(([KMGT])(?:i|b|ib))$`)

func quantityProblem(schema *structuralschema.Structural, value any) string {
	text, isText := value.(string)
	if got := typeOf(value); got == integerType || got == numberType {
		return ""
	}
	matches, err := regexp.MatchString(schema.ValueValidation.Pattern, text)
	isValid := isText && matches
	if err != nil || isValid {
		return ""
	}
	size := byteSize.FindStringSubmatch(text)
	if size == nil {
		return "a quantity: write a number with an optional unit, such as 500m for half a CPU, or 512Mi or 1Gi for memory"
	}
	if unit := strings.ToUpper(size[3]) + "i"; unit != size[2] {
		return "a quantity, and " + size[2] + " is not a unit: write " + size[1] + unit
	}
	return "a quantity, without a space: write " + size[1] + size[2]
}
