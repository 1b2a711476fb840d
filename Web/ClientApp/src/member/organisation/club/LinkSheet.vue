<script setup lang="ts">
import { ref } from 'vue'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { usePaged } from '@/shared/reading/usePaged'
import { linkClub } from './api'
import { find } from '@/member/organisation/rights/api'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Sheet from '@/shared/components/Sheet.vue'
import { useFormat } from '@/shared/format/useFormat'

/** Finds a club and takes it on. */
const props = defineProps<{ branch: string }>()
const emit = defineEmits<{ linked: []; close: [] }>()
const { t } = useFormat()
const words = ref('')

const { items: found, refusal: unread, load: search } = usePaged(() => find('club', words.value.trim(), ''))
const {
  busy,
  refusal,
  submit: take,
} = useCommand(async (club: string) => {
  await linkClub(props.branch, club)
  emit('linked')
})
</script>

<template>
  <Sheet :title="t('club.link')" @close="emit('close')">
    <p class="small quiet">{{ t('club.lead') }}</p>
    <form class="stack" role="search" @submit.prevent="search">
      <Field v-model="words" :label="t('club.words')" optional type="search" testid="club-words" />
      <button class="button" data-testid="club-search">{{ t('club.search') }}</button>
    </form>
    <RefusalNote :refusal="refusal ?? unread" />
    <Loading v-if="!found && !unread" :rows="2" />
    <p v-else-if="found && !found.length" class="quiet" role="status">{{ t('club.nothing') }}</p>
    <ul v-else-if="found" class="list" aria-live="polite">
      <li v-for="it in found" :key="it.id" class="spread">
        <span>{{ it.name }}<br /><span class="small quiet">{{ it.line }}</span></span>
        <button type="button" class="button" :disabled="busy" data-testid="club-take" @click="take(it.id)">
          {{ t('club.take') }}<span class="sr-only"> {{ it.name }}</span>
        </button>
      </li>
    </ul>
  </Sheet>
</template>
