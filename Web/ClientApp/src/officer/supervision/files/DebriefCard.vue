<script setup lang="ts">
import { ref } from 'vue'
import StepSheet from '@/officer/supervision/assessment/StepSheet.vue'
import { link, post } from '@/shared/api/http'
import type { DebriefWords, SecretaryFile } from '@/shared/api/schema'
import Field from '@/shared/forms/Field.vue'

/** The debrief. Its figures are those of the file, so only the words can be changed. */
const props = defineProps<{ file: SecretaryFile }>()
const emit = defineEmits<{ changed: [] }>()
const editing = ref<DebriefWords>()
const save = () =>
  post(
    '/api/secretary-files/{id}/debrief',
    { year: props.file.year, ...editing.value! },
    { id: props.file.member },
  )
</script>

<template>
  <section class="card stack" data-testid="debrief">
    <h2>{{ $t('files.debrief.title') }}</h2>
    <p class="small quiet">{{ $t(file.debrief ? 'files.debrief.lead' : 'files.debrief.early') }}</p>
    <template v-if="file.debrief">
      <ul class="list">
        <li v-for="it in file.debrief" :key="it.part">
          <div class="spread">
            <h3>{{ $t(`files.debrief.${it.part}`) }}</h3>
            <button
              v-if="file.isOwn"
              type="button"
              class="button slim soft"
              data-testid="debrief-edit"
              @click="editing = { ...it }"
            >
              {{ $t('files.debrief.edit') }}<span class="sr-only">{{ $t(`files.debrief.${it.part}`) }}</span>
            </button>
          </div>
          <p class="words small" :class="{ quiet: !it.text }">
            {{ it.text || $t('files.debrief.unwritten') }}
          </p>
        </li>
      </ul>
      <a
        class="button"
        :href="
          link('/api/secretary-files/{id}/debrief.docx', { id: file.member, year: file.year, prompts: false })
        "
        download
        data-testid="debrief-download"
        >{{ $t('files.debrief.download') }}</a
      >
    </template>
    <StepSheet
      v-if="editing"
      :title="$t('files.debrief.title')"
      :confirm="$t('act.save')"
      :run="save"
      @close="editing = undefined"
      @changed="emit('changed')"
    >
      <Field
        v-model="editing.text"
        :label="$t(`files.debrief.${editing.part}`)"
        limit="WriteDebrief.text"
        optional
        :rows="8"
        testid="step-text"
      />
    </StepSheet>
  </section>
</template>

<style scoped>
.words {
  white-space: pre-line;
}
</style>
