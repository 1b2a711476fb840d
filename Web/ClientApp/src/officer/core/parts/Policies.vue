<script setup lang="ts">
import PageRows from '@/shared/pages/PageRows.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <p class="quiet">{{ $t('parts.policies') }}</p>
    <PageRows />
  </div>
</template>
