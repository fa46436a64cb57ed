package cluster

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"syscall"
)

var errStoreInaccessible = errors.New("the etcd of an existing cluster is not accessible")

// StoreCopy is a snapshot of a cluster's etcd data.
type StoreCopy struct {
	dir string
}

// CopyStore takes a snapshot of etcd's data. etcd is suspended during the copy, so the snapshot is crash-consistent.
func (c *Cluster) CopyStore() (StoreCopy, error) {
	if c.existing {
		return StoreCopy{}, errStoreInaccessible
	}
	folder, err := os.MkdirTemp(c.layout.root, "etcd-copy-")
	if err != nil {
		return StoreCopy{}, fmt.Errorf("copy the store: %w", err)
	}
	dir := filepath.Join(folder, "data")
	etcd := c.component(etcdName)
	err = etcd.pause()
	if err == nil {
		err = copyFolder(dir, c.layout.etcdData())
	}
	if err := errors.Join(err, etcd.signal(etcd.Pid(), syscall.SIGCONT)); err != nil {
		return StoreCopy{}, fmt.Errorf("copy the store: %w", err)
	}
	return StoreCopy{dir}, nil
}

// RestoreStore restores etcd from a snapshot, as in a disaster recovery: objects, resourceVersions and generations
// revert to their earlier values. The API server and etcd are down during the restore, and ready again when it returns.
// A snapshot can be restored any number of times.
func (c *Cluster) RestoreStore(ctx context.Context, from StoreCopy) error {
	err := c.withoutStore(ctx, func() error {
		if err := os.RemoveAll(c.layout.etcdData()); err != nil {
			return err
		}
		return copyFolder(c.layout.etcdData(), from.dir)
	})
	if err != nil {
		return fmt.Errorf("restore the store: %w", err)
	}
	return nil
}

// CrashStore kills etcd and kube-apiserver, as in a power cut, and restarts them.
func (c *Cluster) CrashStore(ctx context.Context) error {
	return c.withoutStore(ctx, func() error { return nil })
}

// LimitStore restarts etcd and kube-apiserver with a storage quota of the current database size plus freeBytes, or with
// etcd's default quota if freeBytes is 0. Once a write exceeds the quota, etcd rejects all writes except deletes until
// LimitStore is called again.
func (c *Cluster) LimitStore(ctx context.Context, freeBytes int64) error {
	err := c.StopAPIServer()
	if err == nil {
		err = c.disarmAlarms(ctx)
	}
	if err == nil {
		err = c.withoutStore(ctx, func() error {
			c.storeLimit = 0
			if freeBytes == 0 {
				return nil
			}
			file, err := os.Stat(filepath.Join(c.layout.etcdData(), "member", "snap", "db"))
			if err == nil {
				c.storeLimit = file.Size() + freeBytes
			}
			return err
		})
	}
	if err != nil {
		return fmt.Errorf("limit the store: %w", err)
	}
	return nil
}

// disarmAlarms clears etcd's alarms, such as the NOSPACE alarm that a write over the quota raises.
func (c *Cluster) disarmAlarms(ctx context.Context) error {
	var output struct {
		Alarms []struct{ MemberID, Alarm string }
	}
	if err := c.callAlarmAPI(ctx, map[string]string{"action": "GET"}, &output); err != nil {
		return err
	}
	for _, alarm := range output.Alarms {
		if err := c.callAlarmAPI(ctx, map[string]string{"action": "DEACTIVATE", "memberID": alarm.MemberID, "alarm": alarm.Alarm}, new(struct{})); err != nil {
			return err
		}
	}
	return nil
}

// callAlarmAPI calls etcd's alarm endpoint through its JSON gateway.
func (c *Cluster) callAlarmAPI(ctx context.Context, input, output any) error {
	body, err := json.Marshal(input)
	if err != nil {
		return err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://"+c.etcdPort.address()+"/v3/maintenance/alarm", bytes.NewReader(body))
	if err != nil {
		return err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("etcd returned %s", response.Status)
	}
	return json.NewDecoder(response.Body).Decode(output)
}

// withoutStore stops etcd and kube-apiserver, calls do, and restarts both.
func (c *Cluster) withoutStore(ctx context.Context, do func() error) error {
	if c.existing {
		return errStoreInaccessible
	}
	if err := c.StopAPIServer(); err != nil {
		return err
	}
	if err := c.component(etcdName).Kill(); err != nil {
		return err
	}
	if err := do(); err != nil {
		return err
	}
	if err := c.startEtcd(); err != nil {
		return err
	}
	return c.StartAPIServer(ctx)
}

func copyFolder(to, from string) error {
	if err := os.CopyFS(to, os.DirFS(from)); err != nil {
		return err
	}
	return os.Chmod(to, 0o700) // the mode that etcd expects of its data directory
}
