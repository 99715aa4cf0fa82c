# A cluster with every setting, and the data sources that read clusters.
resource "aws_ecs_cluster" "this" {
  name = var.name
  tags = var.release == 1 ? { team = "shop", old = "yes" } : { team = "search" }
  setting {
    name  = "containerInsights"
    value = var.release == 1 ? "enabled" : "enhanced"
  }
  configuration {
    execute_command_configuration {
      logging = "OVERRIDE"
      log_configuration { cloud_watch_log_group_name = "exec-${var.release}" }
    }
  }
  service_connect_defaults {
    namespace = "arn:aws:servicediscovery:us-east-1:000000000000:namespace/ns-${var.release}"
  }
}

data "aws_ecs_cluster" "this" {
  cluster_name = aws_ecs_cluster.this.name
  lifecycle {
    postcondition {
      condition     = self.tags == aws_ecs_cluster.this.tags
      error_message = "The data source has other tags."
    }
  }
}

data "aws_ecs_clusters" "all" {
  depends_on = [aws_ecs_cluster.this]
  lifecycle {
    postcondition {
      condition     = contains(self.cluster_arns, aws_ecs_cluster.this.arn)
      error_message = "The cluster is not listed."
    }
  }
}

output "imports" {
  value = {
    "aws_ecs_cluster.this" = aws_ecs_cluster.this.name
  }
}
