<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import SetupSteps from '@/officer/organisation/invite/SetupSteps.vue'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useReader } from '@/shared/reading/useReader'
import { usePrefs } from '@/shared/stores/prefs'
import { setupApi } from './api'
import OrganisationStep from './OrganisationStep.vue'
import RosterStep from './RosterStep.vue'
import SecretaryStep from './SecretaryStep.vue'
import SetupSpeakers from './SetupSpeakers.vue'

/** Sets an empty hub up. The hub knows how far that has got, so the link always opens at the next step. */
const route = useRoute()
const prefs = usePrefs()
// A terminal may hand over what follows the link, too.
const api = computed(() => setupApi(/^#([\w-]*)/.exec(route.hash)?.[1] ?? ''))
const { data: progress, refusal, load } = useReader(() => api.value.progress())
/** A step that is taken again. */
const back = ref<'organisation' | 'roster'>()
const step = computed(
  () =>
    back.value ??
    (!progress.value?.organisation ? 'organisation' : progress.value.people ? 'secretary' : 'roster'),
)
async function onwards() {
  await load()
  back.value = undefined
}
watch(api, () => route.name === 'setup' && load())
</script>

<template>
  <div class="page stack setup" :class="step">
    <div class="spread">
      <SetupSteps :at="step === 'organisation' ? 1 : 2" />
      <button
        type="button"
        class="small quiet language"
        @click="prefs.speak(prefs.locale === 'zh' ? 'en' : 'zh')"
      >
        {{ prefs.locale === 'zh' ? 'English' : '中文' }}
      </button>
    </div>
    <template v-if="refusal">
      <h1>{{ $t('setup.title') }}</h1>
      <RefusalNote :refusal="refusal" />
      <RouterLink v-if="refusal.rule === 'setup.link'" class="button" to="/sign-in">{{
        $t('signIn.title')
      }}</RouterLink>
      <button v-else type="button" class="button" @click="load">{{ $t('act.retry') }}</button>
    </template>
    <Loading v-else-if="!progress" :rows="6" />
    <OrganisationStep
      v-else-if="step === 'organisation' || !progress.organisation"
      :api="api"
      :organisation="progress.organisation"
      @done="onwards"
    />
    <RosterStep
      v-else-if="step === 'roster'"
      :api="api"
      :organisation="progress.organisation"
      :people="progress.people"
      @done="onwards"
      @back="back = 'organisation'"
    />
    <SecretaryStep
      v-else
      :api="api"
      :organisation="progress.organisation"
      :people="progress.people"
      @back="back = 'roster'"
    />
    <SetupSpeakers v-if="progress && !refusal" :key="route.hash" :headers="api.headers" />
  </div>
</template>

<style scoped>
.setup {
  gap: 16px;
  max-width: 40rem;
}
.setup.roster {
  max-width: 1096px;
}
.language {
  flex: none;
  min-height: 2.75rem;
  padding: 0;
}
.setup :deep(form.card) {
  gap: 16px;
}
@media (min-width: 768px) {
  .setup :deep(form.card) {
    padding: 24px;
  }
}
</style>
