# web and api each have two to four tasks, by their use of CPU.

variable "max_tasks" {
  description = "The most tasks of web, and of api."
  default     = 4
}

resource "aws_appautoscaling_target" "app" {
  for_each           = aws_ecs_service.app
  service_namespace  = "ecs"
  resource_id        = "service/default/${each.value.name}"
  scalable_dimension = "ecs:service:DesiredCount"
  min_capacity       = 2
  max_capacity       = var.max_tasks
  tags               = { application = "shop" }
}

resource "aws_appautoscaling_policy" "cpu" {
  for_each           = aws_appautoscaling_target.app
  name               = "cpu"
  policy_type        = "TargetTrackingScaling"
  service_namespace  = each.value.service_namespace
  resource_id        = each.value.resource_id
  scalable_dimension = each.value.scalable_dimension

  target_tracking_scaling_policy_configuration {
    target_value       = 75
    scale_out_cooldown = 60
    scale_in_cooldown  = 300

    predefined_metric_specification {
      predefined_metric_type = "ECSServiceAverageCPUUtilization"
    }
  }
}
