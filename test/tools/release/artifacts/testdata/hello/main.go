// Command hello replaces the plugin in a test of the release build.
package main

import "fmt"

var version, commit string

func main() { fmt.Println(version, commit) }
