package outcome
