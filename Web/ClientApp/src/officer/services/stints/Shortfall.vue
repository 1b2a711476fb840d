<script setup lang="ts">
import { watch } from 'vue'
import { compareNames } from '@/shared/pages/names'
import type { ShortPerson } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useGet } from '@/shared/reading/useGet'

/** Who still lacks a stint, for the secretary of their own branch. */
const props = defineProps<{ confirmed: number }>()
const { data, refusal, load } = useGet('/api/volunteering/short')
watch(() => props.confirmed, load)
// The hub orders names by their bytes; people look for them by sound.
const byName = (people: ShortPerson[]) => [...people].sort((a, b) => compareNames(a.name, b.name))
</script>

<template>
  <RefusalNote :refusal="refusal" />
  <section v-for="(branch, nth) in data?.branches" :key="nth" class="card stack" data-testid="shortfall">
    <h2>{{ $t('volunteering.short') }}</h2>
    <p class="small quiet">
      {{ branch.name }} ·
      {{
        $t(
          !branch.people
            ? 'volunteering.shortLater'
            : branch.people.length
              ? 'volunteering.shortHint'
              : 'volunteering.shortNone',
        )
      }}
    </p>
    <ul class="list">
      <li v-for="(it, line) in byName(branch.people ?? [])" :key="line" class="spread">
        <span
          >{{ it.name }} <span v-if="it.disputed" class="tag">{{ $t('volunteering.disputed') }}</span></span
        ><span class="small quiet">{{ $t('volunteering.lacks', { n: it.owed - it.done }) }}</span>
      </li>
    </ul>
  </section>
</template>
