<script setup lang="ts">
import { useFormat } from '@/shared/format/useFormat'

/** Stands beside a decision against the reader. */
const { say } = useFormat()
</script>

<template>
  <RouterLink to="/services/appeal" class="link small" data-testid="appeal-link">{{
    say({ zh: '不服，去申诉', en: 'Appeal against this' })
  }}</RouterLink>
</template>
