<script setup lang="ts">
import { nameOf, type Person } from './people'

/** Shows a person, and tells them from their namesakes. Inside a sentence or an attribute, use `nameOf`. */
defineProps<{ of: Person | undefined }>()
</script>

<template>{{ nameOf(of) }}</template>
