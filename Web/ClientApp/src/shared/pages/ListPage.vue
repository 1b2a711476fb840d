<script setup lang="ts" generic="T">
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import type { List } from '@/shared/reading/usePaged'

/** A page with one list: what it is, filters, and the rows, or why there are none. */
const props = defineProps<{
  /** For a page that the sitemap does not name. */
  title?: string
  lead?: string
  list: List<T>
  /** Said where the list has no rows. */
  empty: string
  /** How rows come to be there. The slot `next` takes the step towards it. */
  how?: string
  /** Asks for a word to search for; what it says stands in the field. */
  search?: string
  searchTestid?: string
  /** Word of the button that reads on. */
  more?: string
}>()
const { word, items, next, refusal } = props.list
</script>

<template>
  <div class="page narrow stack">
    <slot name="above" />
    <h1 v-if="title">{{ title }}</h1>
    <PageTitle v-else />
    <p v-if="lead" class="quiet">{{ lead }}</p>
    <slot name="filters" />
    <input
      v-if="search"
      v-model="word"
      class="input"
      type="search"
      :placeholder="search"
      :aria-label="search"
      :data-testid="searchTestid"
    />
    <StateBlock v-if="refusal" class="card" :refusal="refusal" retry @retry="list.load" />
    <Loading v-else-if="!items" :rows="5" />
    <StateBlock v-else-if="!items.length" class="card" :title="how && empty" :text="how ?? empty"
      ><slot name="next"
    /></StateBlock>
    <slot v-if="items?.length" :items="items" />
    <button v-if="next" type="button" class="button" @click="list.more">{{ more }}</button>
    <slot name="below" />
  </div>
</template>
