# Every target works from a fresh clone and says what it does. Scripts/ holds what is longer than a line.
SHELL := /bin/bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help
.PHONY: help setup build run stop test test-planted fuzz soak bench-calls bench-log bench-failover bench-membership bench-match bench-route bench-replay bench-journey test-theory chaos lint clean

help:
	@echo 'make run           set up, build, start three nodes on this machine, play the demo, leave the nodes running'
	@echo 'make stop          stop these nodes'
	@echo 'make test          all tests, debug and optimized, the protocol model and three minutes of simulation'
	@echo 'make test-planted  show that the checkers catch the planted bugs'
	@echo 'make fuzz          feed every reader of bytes from outside with garbage for a minute (SECONDS=600: for ten)'
	@echo 'make soak          simulation and chaos for an hour (HOURS=8: for eight; root)'
	@echo 'make test-theory   hold the routing engine against queueing theory, 60 replications of each case'
	@echo 'make bench-calls   calls between two nodes, beside Erlang (JSON=1: figures only)'
	@echo 'make bench-log     the replicated log on three nodes, beside etcd and RabbitMQ'
	@echo 'make bench-failover  gaps when a node fails beside etcd and RabbitMQ, elections under ten minutes of full load (root)'
	@echo 'make bench-membership  detection, false positives and idle traffic of membership, beside memberlist (root)'
	@echo 'make bench-match   what it costs to find who goes with whom, in processor time'
	@echo 'make bench-journey  ten million events of a million customers, on one disk and on three nodes (root)'
	@echo 'make bench-route   from a customer to an agent on three nodes, beside PostgreSQL and Redis (root)'
	@echo 'make bench-replay  a day of 500,000 calls and 2,000 agents through tandem-lab replay'
	@echo 'make chaos         kill all nodes 50 times under load, one at a time, then any nemesis on five nodes (root)'
	@echo 'make build         optimized build'
	@echo 'make lint          check the style of all Swift files'
	@echo 'make clean         stop the nodes, remove .build* and .run'

setup:
	@Scripts/setup

build: setup
	@echo '== Building optimized (the first time takes ten minutes or more)' >&2
	@swift build -c release >&2
	@echo '== Built: .build/release/{tandem-node,tandemctl,tandem-lab}' >&2

run: build
	@Scripts/run

stop:
	@Scripts/stop

test: setup
	@Scripts/test

test-planted: setup
	@echo '== Building optimized'
	@swift build -c release --build-tests
	@echo '== Planting each bug in whole nodes and looking whether it is caught within 300 seeds'
	@.build/release/tandem-lab planted
	@echo '== The same for faults of Raft alone, within 400 seeds, and of the log on disk'
	@swift test -c release --skip-build --disable-xctest --filter '(ConsensusTests.ChaosTests|NodeLogTests.*)/.*planted'

fuzz: setup
	@Scripts/fuzz $(or $(SECONDS),60)

soak: build
	@Scripts/setup chaos
	@Scripts/soak $(or $(HOURS),1)

test-theory: setup
	@echo '== Building optimized' >&2
	@swift build -c release --product tandem-lab >&2
	@Scripts/queueing-theory

bench-calls:
	@Scripts/setup bench
	@$(MAKE) --no-print-directory build
	@Benchmarks/bench-calls

bench-log: build
	@Benchmarks/bench-log

bench-failover: build
	@Benchmarks/bench-failover

bench-membership: build
	@Benchmarks/bench-membership

bench-match: setup
	@echo '== Building optimized' >&2
	@swift build -c release --product bench-match >&2
	@.build/release/bench-match

bench-journey: build
	@Benchmarks/bench-journey

bench-replay: build
	@Benchmarks/bench-replay

bench-route: build
	@Benchmarks/bench-route

chaos:
	@Scripts/setup chaos
	@$(MAKE) --no-print-directory build
	@chaos/kill-all
	@chaos/kill-all --one
	@chaos/kill-all --rolling
	@chaos/nemesis mix --minutes 3

lint:
	@echo '== Checking the style of Package.swift, Sources and Tests'
	@swift format lint --strict -r -p Package.swift Sources Tests
	@echo '== Style: nothing found'

clean: stop
	@echo '== Removing .build* and .run'
	@rm -rf .build* .run
