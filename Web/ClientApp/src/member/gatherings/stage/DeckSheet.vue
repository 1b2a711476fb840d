<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import type { DeckView } from '@/shared/api/schema'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Sheet from '@/shared/components/Sheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'
import type { StageApi } from './api'
import DeckPreview from './DeckPreview.vue'
import DeckSources from './DeckSources.vue'
import { useDecks } from './useDecks'

/** Adds slides, and puts them on stage. Nobody sees a file before the tap on 投放. */
const props = defineProps<{ api: StageApi; isOpen?: boolean; current?: string }>()
const emit = defineEmits<{ close: [] }>()
const { t, say } = useFormat()
const { decks, refusal, isAdding, uploaded, load, upload, copy } = useDecks(props.api)
const picker = ref<HTMLInputElement>()
const removing = shallowRef<DeckView>()
const previewing = shallowRef<DeckView>()

function chosen() {
  const file = picker.value!.files?.[0]
  if (file) void upload(file)
  picker.value!.value = ''
}

const { submit: show, refusal: showRefusal } = useCommand(async (deck?: DeckView) => {
  await props.api.show(deck?.id, deck?.leftOn)
  emit('close')
})
</script>

<template>
  <ConfirmSheet
    v-if="removing"
    :title="removing.name"
    :text="t('stage.removeAsk')"
    :confirm="t('stage.remove')"
    :run="() => api.remove(removing!.id).then(load)"
    @close="removing = undefined"
  />
  <Sheet v-else :title="t('stage.title')" @close="emit('close')">
    <ul class="list">
      <li v-for="it in decks" :key="it.id" class="row" data-testid="deck">
        <div class="what">
          <b>{{ it.name }}</b>
          <p v-if="it.fault" class="small fault" role="alert">{{ say(it.fault) }}</p>
          <p v-else-if="it.ready" class="small quiet">
            {{ t('stage.pages', { n: it.pages }) }}
            <template v-if="it.leftOn && it.id !== current"
              >· {{ t('stage.leftOn', { n: it.leftOn }) }}</template
            >
            <button
              v-if="it.mayRemove"
              type="button"
              class="link"
              data-testid="deck-preview"
              @click="previewing = it"
            >
              {{ t('stage.preview') }}
            </button>
          </p>
          <p v-else class="small quiet" role="status">
            {{ it.pages ? t('stage.converted', { n: it.drawn, of: it.pages }) : t('stage.converting') }}
          </p>
        </div>
        <button v-if="it.mayRemove" type="button" class="button bare slim" @click="removing = it">
          {{ t('stage.remove') }}
        </button>
        <button
          v-if="it.id === current"
          type="button"
          class="button slim"
          data-testid="deck-clear"
          @click="show()"
        >
          {{ t('stage.clear') }}
        </button>
        <button
          v-else-if="isOpen && it.ready"
          type="button"
          class="button slim"
          data-testid="deck-show"
          @click="show(it)"
        >
          {{ t('stage.show') }}
        </button>
      </li>
    </ul>
    <p v-if="uploaded" class="small" role="status">
      {{ t('room.uploading', { n: Math.round(uploaded * 100) }) }}
    </p>
    <RefusalNote :refusal="showRefusal ?? refusal" />
    <button
      type="button"
      class="button"
      :class="{ primary: !decks?.length }"
      :disabled="isAdding"
      @click="picker?.click()"
    >
      {{ t('stage.add') }}
    </button>
    <p class="small quiet">{{ t('stage.formats') }}</p>
    <input
      ref="picker"
      type="file"
      hidden
      accept=".pdf,.pptx,.ppt,.docx,.doc,image/*,.heic"
      data-testid="deck-file"
      @change="chosen"
    />
    <DeckSources v-if="!api.isGuest" :gathering="api.id" :disabled="isAdding" @choose="copy" />
    <button type="button" class="button" @click="emit('close')">{{ t('act.close') }}</button>
  </Sheet>
  <DeckPreview v-if="previewing" :api="api" :deck="previewing" @close="previewing = undefined" />
</template>

<style scoped>
.what {
  flex: 1 1 8rem;
}
</style>
