package main

import (
	"context"
	"crypto/sha256"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/go-logr/logr"
	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/cache"
	authenticationv1client "k8s.io/client-go/kubernetes/typed/authentication/v1"
	authorizationv1client "k8s.io/client-go/kubernetes/typed/authorization/v1"
	"k8s.io/client-go/rest"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
)

// metricsOptions returns the options of the metrics server. With --metrics-secure, the API server authorizes each client.
func metricsOptions(o *options) metricsserver.Options {
	options := metricsserver.Options{BindAddress: o.metricsAddress, SecureServing: o.metricsSecure, CertDir: o.metricsCertDir, TLSOpts: tlsOptions(o)}
	if o.metricsSecure {
		options.FilterProvider = newMetricsFilter
	}
	return options
}

const (
	authReviewTimeout = 10 * time.Second
	// reviewTTL is how long the result of a review is cached, and reviewCacheSize is the size of each cache.
	reviewTTL       = 30 * time.Second
	reviewCacheSize = 64
	// maxConcurrentAuthReviews bounds the concurrent reviews, because every invalid token costs a request to the API
	// server. A client that was authorized within allowedTTL bypasses this limit.
	maxConcurrentAuthReviews = 2
	allowedTTL               = time.Hour
)

// metricsAuthorizer authenticates and authorizes requests for metrics through the API server. controller-runtime has a
// filter for this, but it imports much of the API server's code, which would make up 40% of the operator's binary and
// of its memory.
type metricsAuthorizer struct {
	tokens  authenticationv1client.TokenReviewsGetter
	access  authorizationv1client.SubjectAccessReviewsGetter
	cached  *cache.LRUExpireCache // the HTTP status code for each recently reviewed request
	allowed *cache.LRUExpireCache // authorized requests only, so that invalid tokens cannot evict them
	slots   chan struct{}
}

// metricsRequest identifies a request for metrics in the caches.
type metricsRequest struct {
	token      [sha256.Size]byte
	verb, path string
}

// newMetricsFilter returns a filter for the metrics server that rejects unauthenticated and unauthorized requests.
func newMetricsFilter(config *rest.Config, httpClient *http.Client) (metricsserver.Filter, error) {
	tokens, err := authenticationv1client.NewForConfigAndClient(config, httpClient)
	if err != nil {
		return nil, fmt.Errorf("creating a client for token reviews: %w", err)
	}
	access, err := authorizationv1client.NewForConfigAndClient(config, httpClient)
	if err != nil {
		return nil, fmt.Errorf("creating a client for access reviews: %w", err)
	}
	a := &metricsAuthorizer{
		tokens: tokens, access: access, slots: make(chan struct{}, maxConcurrentAuthReviews),
		cached: cache.NewLRUExpireCache(reviewCacheSize), allowed: cache.NewLRUExpireCache(reviewCacheSize),
	}
	return func(logger logr.Logger, metrics http.Handler) (http.Handler, error) {
		return http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
			code, err := a.review(request)
			if err != nil {
				logger.Error(err, "Failed to authorize a request for metrics")
			}
			if code != http.StatusOK {
				http.Error(w, http.StatusText(code), code)
				return
			}
			metrics.ServeHTTP(w, request)
		}), nil
	}, nil
}

// review returns 200 if a request is authorized, and otherwise the status code with which to reject it.
func (a *metricsAuthorizer) review(request *http.Request) (int, error) {
	scheme, token, _ := strings.Cut(request.Header.Get("Authorization"), " ")
	if !strings.EqualFold(scheme, "Bearer") || token == "" {
		return http.StatusUnauthorized, nil
	}
	key := metricsRequest{token: sha256.Sum256([]byte(token)), verb: strings.ToLower(request.Method), path: request.URL.Path}
	if code, cached := a.cached.Get(key); cached {
		return code.(int), nil
	}
	ctx, cancel := context.WithTimeout(request.Context(), authReviewTimeout)
	defer cancel()
	if _, allowed := a.allowed.Get(key); !allowed {
		select {
		case a.slots <- struct{}{}:
			defer func() { <-a.slots }()
		case <-ctx.Done():
			return http.StatusServiceUnavailable, nil
		}
	}
	code, err := a.sendReviews(ctx, token, key)
	if err != nil {
		return http.StatusInternalServerError, err
	}
	a.cached.Add(key, code, reviewTTL)
	if code == http.StatusOK {
		a.allowed.Add(key, nil, allowedTTL)
	} else {
		a.allowed.Remove(key)
	}
	return code, nil
}

func (a *metricsAuthorizer) sendReviews(ctx context.Context, token string, key metricsRequest) (int, error) {
	//nolint:forbidigo // creating a review stores nothing
	tokenReview, err := a.tokens.TokenReviews().Create(ctx,
		&authenticationv1.TokenReview{Spec: authenticationv1.TokenReviewSpec{Token: token}}, metav1.CreateOptions{})
	if err != nil {
		return 0, fmt.Errorf("reviewing a token: %w", err)
	}
	if !tokenReview.Status.Authenticated {
		return http.StatusUnauthorized, nil
	}
	user, extra := tokenReview.Status.User, map[string]authorizationv1.ExtraValue{}
	for name, values := range user.Extra {
		extra[name] = authorizationv1.ExtraValue(values)
	}
	//nolint:forbidigo // creating a review stores nothing
	accessReview, err := a.access.SubjectAccessReviews().Create(ctx, &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
		User: user.Username, UID: user.UID, Groups: user.Groups, Extra: extra,
		NonResourceAttributes: &authorizationv1.NonResourceAttributes{Verb: key.verb, Path: key.path},
	}}, metav1.CreateOptions{})
	if err != nil {
		return 0, fmt.Errorf("reviewing the access of %s: %w", user.Username, err)
	}
	if !accessReview.Status.Allowed {
		return http.StatusForbidden, nil
	}
	return http.StatusOK, nil
}
