// Package browser tests the plugin's web page in Chromium. It is a separate module, to keep the browser driver out of the
// operator's dependencies.
package browser
