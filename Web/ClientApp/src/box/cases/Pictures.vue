<script setup lang="ts">
import { ref } from 'vue'
import { words } from './words'

/** Pictures that are about to be sent. Their names are not even shown. */
const props = defineProps<{ stored: number }>()
const files = defineModel<File[]>({ required: true })
const TYPES = ['image/jpeg', 'image/png', 'image/webp']
const MAX = 20
const BYTES = 10 * 1024 * 1024
const field = ref<HTMLInputElement>()
const wrong = ref(false)

function take() {
  const chosen = [...field.value!.files!]
  const fit = chosen
    .filter((it) => TYPES.includes(it.type) && it.size <= BYTES)
    .slice(0, Math.max(0, MAX - props.stored - files.value.length))
  wrong.value = fit.length < chosen.length
  files.value = [...files.value, ...fit]
  field.value!.value = ''
}
</script>

<template>
  <div class="field">
    <input
      ref="field"
      type="file"
      hidden
      multiple
      :accept="TYPES.join()"
      data-testid="box-pictures"
      @change="take"
    />
    <div>
      <button type="button" class="button slim" @click="field!.click()">{{ words.pictures }}</button>
    </div>
    <p class="small quiet">{{ words.picturesHint }}</p>
    <p v-if="wrong" class="fault small" role="alert">{{ words.picturesWrong }}</p>
    <ul>
      <li v-for="(it, at) in files" :key="at" class="spread">
        <span>{{ words.picture(at + 1) }} · {{ Math.ceil(it.size / 1024) }} KB</span>
        <button type="button" class="button slim bare" @click="files = files.filter((file) => file !== it)">
          {{ words.remove }}
        </button>
      </li>
    </ul>
  </div>
</template>
