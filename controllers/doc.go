// Package controllers registers the Application controller with a manager.
//
// README.md describes the stages of a reconcile and the packages that implement them.
package controllers
