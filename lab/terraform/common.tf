# Part of every configuration, and of the root that run.sh makes of them.
terraform {
  required_providers {
    aws = { source = "registry.terraform.io/hashicorp/aws" }
  }
}

variable "name" { type = string }
variable "release" { type = number }
