<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { casePath } from '@/member/cases/api'
import Similar from '@/member/cases/suggestions/Similar.vue'
import { PromiseOfCase } from '@/member/gatherings/rounds/lazy'
import { post } from '@/shared/api/http'
import type { CaseView } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'
import ActButton from '@/shared/pages/ActButton.vue'
import { useGet } from '@/shared/reading/useGet'

/** The part of a suggestion's page that other cases don't have: following and merging. */
const props = defineProps<{ view: CaseView; code?: string }>()
const emit = defineEmits<{ changed: [] }>()
const { id } = props.view.summary
const router = useRouter()
const { data, load } = useGet('/api/suggestions/{id}', () => ({ id }))
watch(() => props.view, load)
const follows = computed(() => props.view.parties.some((it) => it.role === 'follower'))
const reason = ref('')
const into = ref<string>()

async function merge() {
  await post('/api/suggestions/{id}/merge', { into: into.value! }, { id })
  into.value = undefined
  emit('changed')
}
const unfollow = useCommand(async () => {
  await post('/api/suggestions/{id}/follow', { follows: false }, { id })
  await router.push('/services/suggest')
})
</script>

<template>
  <PromiseOfCase v-if="data?.promise" :promise="data.promise" @changed="emit('changed')" />
  <section
    v-else-if="data && (follows || data.mergedInto || data.mayMergeInto.length)"
    class="card stack"
    data-testid="suggested"
  >
    <p v-if="follows" class="text">{{ data.text }}</p>
    <RouterLink
      v-if="data.mergedInto"
      :to="casePath(data.mergedInto)"
      class="link"
      data-testid="suggestion-merged"
      >{{ $t('suggestions.merged') }}</RouterLink
    >
    <ActButton
      v-if="data.mayUnmerge"
      :label="$t('suggestions.unmerge')"
      testid="suggestion-unmerge"
      :run="() => post('/api/suggestions/{id}/unmerge', { reason }, { id })"
      @done="emit('changed')"
    >
      <Field v-model="reason" :label="$t('suggestions.unmergeWhy')" limit="TakeStepBack.reason" />
    </ActButton>
    <button v-if="follows" type="button" class="button slim" @click="unfollow.submit">
      {{ $t('suggestions.unfollow') }}
    </button>
    <RefusalNote :refusal="unfollow.refusal.value" />
    <template v-if="data.mayMergeInto.length">
      <p class="small quiet">{{ $t('suggestions.mergeHint') }}</p>
      <button type="button" class="button slim" data-testid="suggestion-merge" @click="into = ''">
        {{ $t('suggestions.merge') }}
      </button>
    </template>
    <FormSheet
      v-if="into !== undefined"
      :title="$t('suggestions.mergeInto')"
      :confirm="$t('suggestions.merge')"
      testid="merge-send"
      :run="merge"
      @close="into = undefined"
    >
      <label v-for="it in data.mayMergeInto" :key="it.id" class="earlier">
        <input v-model="into" type="radio" name="into" :value="it.id" required />
        <Similar :suggestion="it" />
      </label>
    </FormSheet>
  </section>
</template>

<style scoped>
.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
.earlier {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  align-items: center;
  gap: 12px;
}
</style>
