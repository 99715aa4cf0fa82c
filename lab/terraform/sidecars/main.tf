# Three containers that depend on each other, and the data sources that read definitions.
resource "aws_ecs_task_definition" "this" {
  family = var.name
  memory = 64
  container_definitions = jsonencode([
    { name = "migrate", image = "app:${var.release}", essential = false, user = "1000" },
    {
      name          = "proxy"
      image         = "envoy"
      healthCheck   = { command = ["CMD", "true"], startPeriod = 10 }
      restartPolicy = { enabled = true, restartAttemptPeriod = 60 }
    },
    {
      name             = "app"
      image            = "app:${var.release}"
      workingDirectory = "/srv"
      startTimeout     = 30
      dependsOn = [
        { containerName = "migrate", condition = "SUCCESS" },
        { containerName = "proxy", condition = "HEALTHY" },
      ]
      secrets          = [{ name = "PASSWORD", valueFrom = "/shop/password" }]
      environmentFiles = [{ type = "s3", value = "arn:aws:s3:::config/shop.env" }]
      ulimits          = [{ name = "nofile", softLimit = 1024, hardLimit = 4096 }]
      linuxParameters  = { initProcessEnabled = true, capabilities = { drop = ["ALL"] } }
    },
  ])
}

data "aws_ecs_task_definition" "this" { task_definition = aws_ecs_task_definition.this.arn }

data "aws_ecs_container_definition" "app" {
  task_definition = data.aws_ecs_task_definition.this.arn
  container_name  = "app"
  lifecycle {
    postcondition {
      condition     = self.image == "app:${var.release}"
      error_message = "The data source has another image."
    }
  }
}

output "imports" {
  value = {
    "aws_ecs_task_definition.this" = aws_ecs_task_definition.this.arn
  }
}
