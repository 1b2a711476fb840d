<script setup lang="ts">
import RosterImport from '@/member/core/tables/RosterImport.vue'
import type { SetupOrganisation } from '@/shared/api/schema'
import type { SetupApi } from './api'

/** The roster, through the same preview as every import. Its sign-in codes are not kept: people come in by invitation. */
defineProps<{ api: SetupApi; organisation: SetupOrganisation; people: number }>()
const emit = defineEmits<{ done: []; back: [] }>()
</script>

<template>
  <header>
    <h1>{{ $t('setup.roster.title') }}</h1>
    <p class="quiet">{{ $t('setup.roster.line', { name: organisation.name }) }}</p>
  </header>
  <section class="card main" data-testid="setup-roster">
    <RosterImport
      base="/api/setup/roster"
      :under="organisation.id"
      :headers="api.headers"
      @done="emit('done')"
    />
  </section>
  <p>
    <button v-if="people" type="button" class="link small" @click="emit('done')">
      {{ $t('setup.roster.skip') }}
    </button>
    <button v-else type="button" class="link small" @click="emit('back')">
      {{ $t('setup.roster.rename') }}
    </button>
  </p>
</template>
