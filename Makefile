# Every target works from a fresh clone and installs what it needs. Anything longer than a line is in Scripts/.
SHELL := /bin/bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help
.NOTPARALLEL:
# Debian's Python. A version manager's would change the environment, which makes SwiftPM plan the build again.
PYTHON := /usr/bin/python3
.PHONY: help run run-case-system models stop reset setup build programs lint test test-full test-status test-unit acceptance screenshots \
	test-planted test-theory fuzz chaos soak bench-apps bench-calls bench-log bench-failover bench-membership bench-match \
	bench-journey bench-route bench-replay package install clean

help:
	@echo 'Run'
	@echo '  make run               start the sample centre on three nodes, at http://127.0.0.1:8080'
	@echo '  make run VOICE=1       the same with phone calls, through Asterisk and rtpengine'
	@echo '  make run MODELS=1      the same with local models for search, bots, sentiment and speech (CHAT=1: also a chat model)'
	@echo '  make run OPTIMIZE=1    the same on the optimized build, which takes longer to compile; also for the tests'
	@echo '  make stop              stop it and keep its data'
	@echo '  make reset             stop it and delete its data'
	@echo '  make run-case-system   connect the sample case system to it, at http://127.0.0.1:8090'
	@echo '  make models            serve small embedding and speech models, at http://127.0.0.1:8095/v1 (CHAT=1: also a chat model)'
	@echo 'Install'
	@echo '  make package           a Debian package and a tarball, in dist'
	@echo '  make install           install into /usr/local (PREFIX=DIR: elsewhere; DESTDIR=DIR: below a staging folder)'
	@echo 'Test'
	@echo '  make test              lint, unit tests, released data, the main path of each use case, seeds, a short chaos run'
	@echo '  make test-full         the parts of all tests that are missing or oldest, optimized; writes Tests/Ledger (root)'
	@echo '                         MINUTES=60: for so long; PARTS="web e2e-phone*": these; MENDED=1: they are no longer flaky'
	@echo '  make test-status       which parts have passed, and how long ago; builds nothing'
	@echo '  make test-unit         Swift unit tests (FILTER=RoutingTests: those that match)'
	@echo '  make acceptance        acceptance checks (CASES="CE18 CE34": of these use cases; CHECK=3: one check)'
	@echo '  make lint              style and types of Swift, TypeScript and Python'
	@echo '  make test-planted      show that the checkers catch the planted bugs'
	@echo '  make test-theory       compare the routing engine with queueing theory, 60 replications of each case'
	@echo '  make fuzz              fuzz every parser of outside input for a minute (SECONDS=600: for ten)'
	@echo '  make chaos             kill nodes 50 times under load, then run random faults on five nodes (root)'
	@echo '  make soak              simulation and chaos for an hour (HOURS=8: for eight; root)'
	@echo 'Measure (JSON=1: results only)'
	@echo '  make bench-apps        the applications (PARTS=centre: one part, which also takes BASE=commit)'
	@echo '  make bench-calls       calls between two nodes, compared with Erlang'
	@echo '  make bench-log         the replicated log on three nodes, compared with etcd and RabbitMQ'
	@echo '  make bench-failover    outage after a node fails, and elections under ten minutes of full load (root)'
	@echo '  make bench-membership  failure detection and idle traffic, compared with memberlist (root)'
	@echo '  make bench-match       processor time of matching work to agents'
	@echo '  make bench-journey     ten million events of a million customers, on one disk and on three nodes (root)'
	@echo '  make bench-route       from a customer to an agent on three nodes, compared with PostgreSQL and Redis (root)'
	@echo '  make bench-replay      a day of 500,000 calls and 2,000 agents through tandem-lab replay'
	@echo '                         both take BASE=commit, and then compare with that commit in the same run'
	@echo 'Other'
	@echo '  make build             optimized build of all programs, the benchmarks and the web app'
	@echo '  make screenshots       renew the pictures in docs/images'
	@echo '  make clean             stop the sample centre, and delete its data and all that was built, except the cache'

setup:
	@Scripts/setup

build: setup
	@Scripts/build all

programs: setup
	@Scripts/build programs

run: setup
	@$(if $(filter-out 0,$(VOICE)),Scripts/setup voice)
	@$(if $(filter-out 0,$(MODELS)),Scripts/setup models)
	@Scripts/run

run-case-system:
	@python3 -B samples/case-system/casebook.py

models:
	@Scripts/setup models
	@exec Scripts/models

package:
	@Scripts/setup package
	@Scripts/build programs web
	@Scripts/package

install: programs
	@Scripts/setup package
	@Scripts/build web
	@Scripts/install

stop:
	@Scripts/stop

reset: stop
	@echo '== Deleting .run'
	@rm -rf .run

clean: reset
	@echo '== Deleting .build*, dist and web/dist'
	@rm -rf .build* dist web/dist

lint:
	@Scripts/setup test
	@Scripts/lint

test:
	@DEBIAN_ONLY=1 Scripts/setup test
	@$(PYTHON) Scripts/test

test-full:
	@[ $$EUID = 0 ] || { echo '== make test-full needs root, without which some tests would be recorded as failed'; exit 2; }
	@DEBIAN_ONLY=1 Scripts/setup test
	@exec $(PYTHON) Scripts/test --full="$${PARTS:-}" $(if $(MINUTES),--minutes=$(MINUTES)) $(if $(filter-out 0,$(MENDED)),--mended)

test-status:
	@$(PYTHON) Scripts/test --status

test-unit: setup
	@$(PYTHON) Scripts/test --unit="$${FILTER:-}"

acceptance:
	@Scripts/setup test $(if $(CASES),,oracles)
	@$(PYTHON) Scripts/acceptance --cases="$${CASES:-}" --checks="$${CHECK:-}"

screenshots:
	@Scripts/setup test
	@Scripts/build --quick programs web
	@PYTHONPATH=Scripts:Tests/EndToEnd .build/venv/bin/python -m screenshots

test-planted: programs
	@echo '== Planting each bug in whole nodes: each must be caught within 300 seeds'
	@.build/release/tandem-lab planted
	@echo '== The same for faults of Raft alone, within 400 seeds, and of the log on disk'
	@OPTIMIZE=1 $(PYTHON) Scripts/test --unit='(ConsensusTests.ChaosTests|NodeLogTests.*)/.*planted'

test-theory: setup
	@Scripts/build tandem-lab
	@Scripts/queueing-theory

fuzz: setup
	@Scripts/fuzz $(or $(SECONDS),60)

chaos: programs
	@Scripts/setup chaos
	@chaos/kill-all
	@chaos/kill-all --one
	@chaos/kill-all --rolling
	@chaos/nemesis mix --minutes 3

soak: programs
	@Scripts/setup chaos
	@Scripts/soak $(or $(HOURS),1)

bench-apps:
	@Scripts/setup test oracles
	@Scripts/build programs web
	@.build/venv/bin/python Benchmarks/Apps/main.py

bench-calls: build
	@Scripts/setup bench
	@Benchmarks/bench-calls

bench-log: build
	@Benchmarks/bench-log

bench-failover: build
	@Benchmarks/bench-failover

bench-membership: build
	@Benchmarks/bench-membership

bench-match: setup
	@Scripts/build bench-match
	@.build/release/bench-match

bench-journey: build
	@Benchmarks/bench-journey

bench-route: build
	@Benchmarks/bench-route

bench-replay: build
	@Benchmarks/bench-replay
