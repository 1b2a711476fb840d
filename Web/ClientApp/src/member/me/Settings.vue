<script setup lang="ts">
import PageRows from '@/shared/pages/PageRows.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import Toggle from '@/shared/pages/Toggle.vue'
import { usePrefs } from '@/shared/stores/prefs'
import Devices from './Devices.vue'
import { useInstall } from './useInstall'

const prefs = usePrefs()
const { installed, prompt } = useInstall()
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <section class="card stack">
      <fieldset>
        <legend class="legend">{{ $t('me.language') }}</legend>
        <div class="choices">
          <label v-for="it in ['zh', 'en'] as const" :key="it" class="choice">
            <input
              type="radio"
              name="locale"
              :value="it"
              :checked="prefs.locale === it"
              @change="prefs.speak(it)"
            />
            <span :lang="it">{{ it === 'zh' ? '中文' : 'English' }}</span>
          </label>
        </div>
      </fieldset>
      <div class="spread">
        <label for="large">{{ $t('me.large') }}</label>
        <Toggle id="large" :on="prefs.largeType" data-testid="large-type" @turn="prefs.largeType = $event" />
      </div>
      <template v-if="!installed">
        <button v-if="prompt" type="button" class="button" @click="prompt">{{ $t('common.install') }}</button>
        <p v-else class="small quiet">{{ $t('common.installHint') }}</p>
      </template>
    </section>
    <PageRows />
    <Devices />
  </div>
</template>
