<script setup lang="ts">
import { computed, ref } from 'vue'
import StepSheet from '@/officer/supervision/assessment/StepSheet.vue'
import { post } from '@/shared/api/http'
import type { FileObjection, SecretaryFile } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

/** One figure of a file, with its 有误 and the answers to it. */
const props = defineProps<{ file: SecretaryFile; figure: FileObjection['figure']; count?: number }>()
const emit = defineEmits<{ changed: [] }>()
const { t, date } = useFormat()
const objections = computed(() => props.file.objections.filter((it) => it.figure === props.figure))
const waiting = computed(() => objections.value.find((it) => !it.answer))
const open = ref(false)

const send = (text: string) =>
  props.file.isOwn
    ? post(
        '/api/secretary-files/{id}/objections',
        { year: props.file.year, figure: props.figure, text },
        { id: props.file.member },
      )
    : post('/api/file-objections/{id}/answer', { text }, { id: objections.value[0]!.id })
const action = computed(() => t(props.file.isOwn ? 'files.object' : 'files.answer'))
</script>

<template>
  <section class="card stack" :data-testid="`file-${figure}`">
    <div class="spread">
      <h2>{{ t(`files.figure.${figure}`) }} {{ count }}</h2>
      <button
        v-if="file.isOwn === !waiting"
        type="button"
        class="button slim soft"
        data-testid="objection"
        @click="open = true"
      >
        {{ action }}<span class="sr-only">{{ t(`files.figure.${figure}`) }}</span>
      </button>
    </div>
    <slot />
    <div v-for="it in objections" :key="it.id" class="small">
      <p><span class="tag">{{ t('files.object') }}</span> {{ it.text }}</p>
      <p class="quiet">
        {{
          it.answer
            ? t('files.answered', { name: it.answeredBy, text: it.answer })
            : t('files.answerBy', { day: date(it.dueAt - 1) })
        }}
      </p>
    </div>
    <StepSheet
      v-if="open"
      :title="action"
      :ask="t(file.isOwn ? 'files.objectAsk' : 'files.answerAsk')"
      :run="send"
      @close="open = false"
      @changed="emit('changed')"
    />
  </section>
</template>
