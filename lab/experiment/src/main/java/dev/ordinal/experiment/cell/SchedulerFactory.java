package dev.ordinal.experiment.cell;

import dev.ordinal.experiment.plan.JobPlanner;
import dev.ordinal.experiment.stored.PlanWriter;
import dev.ordinal.simulation.world.Agenda;
import java.util.SplittableRandom;

/** Creates the schedulers of one run, which share a cell, its time and their behaviour. */
final class SchedulerFactory {
  private final Cell cell;
  private final Agenda agenda;
  private final Behaviour behaviour;
  private final Access shared;
  private final Offers offers;
  private int created;

  /** The schedulers share what is free in {@code cell} now. */
  SchedulerFactory(Cell cell, Agenda agenda, Behaviour behaviour) {
    this.cell = cell;
    this.agenda = agenda;
    this.behaviour = behaviour;
    this.shared = new Access.Shared(cell.view());
    this.offers = new Offers(cell.view());
  }

  VirtualScheduler create(SplittableRandom draws) {
    created++;
    Access access = behaviour.offers() ? offers.new Framework() : shared;
    JobPlanner planner = new JobPlanner(access.view(), behaviour.policy(), draws.split());
    JobQueue queue = new JobQueue(behaviour, planner);
    PlanWriter writer = new PlanWriter("s" + created, behaviour.shape());
    return new VirtualScheduler(cell, agenda, access, queue, writer, draws.split());
  }
}
