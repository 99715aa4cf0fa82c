package dev.ordinal.testkit.reference;

import dev.ordinal.testkit.reference.model.Terms.Kind;

/** All that the generator can do, each with how often it is drawn. */
enum Operation {
  SUBMIT_JOB(24),
  SUBMIT_JOB_OF_AMAZON(8),
  RERUN(8),
  SCHEDULE(3),
  RUN_TASK(12),
  START_AT_ONCE(3),
  WISH(8),
  SUBMISSION(8),
  CREATE_SERVICE(3),
  EXIT(80),
  STOP_TASK(4),
  CANCEL(5),
  CANCEL_ALL(1),
  END_BY_AMAZON(3),
  RETRY(8),
  CLEAN(5),
  UNSCHEDULE(1),
  WITHDRAW(1),
  SCALE_SERVICE(4),
  DELETE_DEFINITION(2),
  TOGGLE_CLUSTER(3),
  ASK(5),
  PASS_TIME(8),
  SKIP_TIME(2),
  SET_QUEUE(3),
  COMPETE(1),
  SET_QUOTA(2),
  ALLOW_PREEMPTION(1),
  SET_LIMITS(1),
  SHORTEN_RETENTION(1),
  EXPIRE_TASKS(4),
  ARCHIVE_JOBS(1),
  TOGGLE_PAUSE(4),
  TOGGLE_SCHEDULER(3),
  WRONG_CLOCK(1),
  LOSE_LEADER(1),
  START_FAULTS(1),
  RECOVER(12),
  DRAIN(1),
  REPLACE_MACHINE(1),
  BREAK_REGISTRY(1),
  /** This and the next are not drawn, but added to some scenarios. */
  ROGUE_PLANS(0),
  /** Likewise. */
  STOP_TOO_LATE(0),
  /** Likewise. */
  REBOOT(0),
  START_POLICIES(0),
  /** This and the following ones are drawn only for a crowded scenario. */
  FLOOD(0),
  STAND_STILL(0),
  FREEZE_DURING_STOP(0);

  final int weight;

  Operation(int weight) {
    this.weight = weight;
  }

  void run(World world) {
    Submitting user = new Submitting(world);
    Changing owner = new Changing(world);
    Operating operator = new Operating(world);
    operator.dropWishesBefore(world.now());
    world.model.progress.changed();
    switch (this) {
      case SUBMIT_JOB -> user.job();
      case SUBMIT_JOB_OF_AMAZON -> user.jobOfAmazon();
      case RERUN -> user.rerun();
      case SCHEDULE -> user.schedule();
      case RUN_TASK -> user.waitingRequest();
      case START_AT_ONCE -> user.immediateRequest();
      case WISH -> user.ofPolicy(Kind.WISH);
      case SUBMISSION -> user.ofPolicy(Kind.SUBMISSION);
      case CREATE_SERVICE -> user.service();
      case EXIT -> owner.exit();
      case STOP_TASK -> owner.stopTask();
      case CANCEL -> owner.cancel();
      case CANCEL_ALL -> owner.cancelAll();
      case END_BY_AMAZON -> owner.endByAmazon();
      case RETRY -> owner.retry();
      case CLEAN -> owner.clean();
      case UNSCHEDULE -> owner.unschedule();
      case WITHDRAW -> owner.withdraw();
      case SCALE_SERVICE -> owner.scaleService();
      case DELETE_DEFINITION -> owner.deleteDefinition();
      case TOGGLE_CLUSTER -> owner.toggleCluster();
      case ASK -> owner.ask();
      case PASS_TIME -> operator.passTime();
      case SKIP_TIME -> operator.skipTime();
      case SET_QUEUE -> operator.setQueue();
      case COMPETE -> operator.letSharesCompete();
      case SET_QUOTA -> operator.setQuota();
      case ALLOW_PREEMPTION -> operator.allowPreemption();
      case SET_LIMITS -> operator.setLimits();
      case SHORTEN_RETENTION -> operator.shortenRetention();
      case EXPIRE_TASKS -> operator.expireTasks();
      case ARCHIVE_JOBS -> operator.archiveJobs();
      case TOGGLE_PAUSE -> operator.togglePause();
      case TOGGLE_SCHEDULER -> operator.toggleScheduler();
      case WRONG_CLOCK -> operator.setWrongClock();
      case LOSE_LEADER -> operator.loseLeader();
      case START_FAULTS -> operator.startFaults();
      case RECOVER -> operator.recover();
      case DRAIN -> operator.drain();
      case REPLACE_MACHINE -> operator.replaceMachine();
      case BREAK_REGISTRY -> operator.breakRegistry();
      case STOP_TOO_LATE -> new Racing(world).stopTooLate();
      case REBOOT -> new Racing(world).reboot();
      case ROGUE_PLANS -> operator.sendRoguePlans();
      case START_POLICIES -> new Contending(world).startPolicies();
      case FLOOD -> new Contending(world).flood();
      case STAND_STILL -> new Contending(world).standStill();
      case FREEZE_DURING_STOP -> new Contending(world).freezeDuringStop();
    }
  }

  /**
   * Returns how often it is drawn in a crowded scenario, which keeps the cluster full and mostly
   * calm.
   */
  int crowdedWeight() {
    return switch (this) {
      case SUBMIT_JOB -> 20;
      case EXIT, RECOVER -> 8;
      case FLOOD, STAND_STILL, CANCEL, RUN_TASK, ALLOW_PREEMPTION -> 3;
      case WISH, SUBMISSION, CREATE_SERVICE, SET_QUOTA, SKIP_TIME -> 2;
      case FREEZE_DURING_STOP, START_FAULTS, DRAIN -> 1;
      default -> 0;
    };
  }
}
