<script setup lang="ts">
import type { AgencyContact } from '@/shared/api/schema'

defineProps<{ contacts: AgencyContact[] }>()
</script>

<template>
  <p v-if="contacts.length" class="row small quiet">
    <span v-for="it in contacts" :key="it.id">{{ it.name }} {{ it.phone }}</span>
  </p>
</template>
