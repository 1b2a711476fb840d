<script setup lang="ts">
import { ref } from 'vue'
import type { MemberLine } from '@/shared/api/schema'
import Sheet from '@/shared/components/Sheet.vue'

/** Each part of a file changes by a procedure of its own. This leads to them. */
defineProps<{ person: MemberLine }>()
const WAYS = ['corrections', 'offices', 'development', 'transfers']
const isOpen = ref(false)
</script>

<template>
  <button type="button" class="button slim" data-testid="file-change" @click="isOpen = true">
    {{ $t('members.change.open') }}
  </button>
  <Sheet v-if="isOpen" :title="$t('members.change.title', { name: person.name })" @close="isOpen = false">
    <p>{{ $t('members.change.own') }}</p>
    <RouterLink v-for="it in WAYS" :key="it" class="button" :to="`/org/${it}?node=${person.node}`">{{
      $t(`members.change.${it}`)
    }}</RouterLink>
    <button type="button" class="button soft" @click="isOpen = false">{{ $t('act.close') }}</button>
  </Sheet>
</template>
