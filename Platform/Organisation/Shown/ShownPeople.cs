namespace Platform.Organisation;

/// <summary>
/// The one step between what a feature has read and what somebody gets: it withholds names, tells namesakes apart, and keeps
/// private texts from an unconfirmed account. Every answer of a route passes it; a file's writer calls it for its data.
/// </summary>
public sealed class ShownPeople(HubDatabase database, NameRule rule, NamesInTexts inTexts, NamesakeHints namesakes)
    : IFeature
{
    /// <summary>A withheld name is empty, and hints stand beside the names.</summary>
    public Task<T> To<T>(ListReader reader, T answer)
        where T : notnull => Show(reader, answer, inWords: false);

    /// <summary>For a writer that prints names as they come: each says by itself that it is withheld, or which namesake's it is.</summary>
    public Task<T> InWords<T>(ListReader reader, T answer)
        where T : notnull => Show(reader, answer, inWords: true);

    /// <summary>Whether the step can change a value of this type.</summary>
    public static bool IsNeeded(Type type, bool hasOtherPurpose) =>
        PersonShape.ContentOf(type) is var content and not PersonalContent.None
        && !(hasOtherPurpose && content == PersonalContent.Names);

    private async Task<T> Show<T>(ListReader reader, T answer, bool inWords)
        where T : notnull
    {
        var content = PersonShape.ContentOf(answer.GetType());
        var shown = content.HasFlag(PersonalContent.PrivateTexts) ? await WithoutPrivate(reader.Actor, answer) : answer;
        if (content.HasFlag(PersonalContent.Names) && !reader.HasOtherPurpose)
        {
            shown = await Withhold(reader, shown, inWords);
        }

        return inWords || content.HasFlag(PersonalContent.Hints) ? await TellApart(reader, shown, inWords) : shown;
    }

    private async Task<T> WithoutPrivate<T>(Actor actor, T answer)
        where T : notnull
    {
        var tree = new AnswerTree(PersonalContent.PrivateTexts);
        var hasAny = tree.Records(answer)
            .Exists(static it =>
                it.Shape.PrivateTexts.Any(slot =>
                    slot.Text.GetValue(it.Original) is not (null or "" or Array { Length: 0 })
                )
            );
        if (!hasAny || await IdentityLock.Find(database, actor.Member) is not { } doubt)
        {
            return answer;
        }

        return tree.Rewrite(answer, record =>
        {
            foreach (var slot in record.Shape.PrivateTexts)
            {
                if (slot.IsKeptFrom(actor.Member, doubt, record.Original))
                {
                    record.Empty(slot.Text);
                }
            }
        });
    }

    private async Task<T> Withhold<T>(ListReader reader, T answer, bool inWords)
        where T : notnull
    {
        var tree = new AnswerTree(PersonalContent.Names, skipsRoom: reader.WasInRoom);
        var records = tree.Records(answer);
        var withheld = await rule.Withheld(reader, PeopleIn(records));
        NamingText[] texts =
        [
            .. records.SelectMany(static it => it.Shape.Texts.SelectMany(slot => slot.In(it.Original))),
        ];
        var covered = texts is [] ? [] : await inTexts.Covered(reader, texts);
        return withheld.Count + covered.Count == 0 ? answer : tree.Rewrite(answer, Cover);

        void Cover(AnswerRecord record)
        {
            foreach (var slot in record.Shape.Texts)
            {
                record.Set(slot.Text, slot.Reworded(record.Original, covered));
            }

            foreach (var list in record.Shape.IdLists)
            {
                if (list.GetValue(record.Original) is string[] ids)
                {
                    record.Set(list, Array.ConvertAll(ids, id => withheld.Contains(new Listed(id)) ? "" : id));
                }
            }

            foreach (var slot in record.Shape.Names)
            {
                if (slot.In(record.Original) is { } person && withheld.Contains(person))
                {
                    Array.ForEach(slot.Emptied, record.Empty);
                    record.Line = slot.Line;
                    if (inWords)
                    {
                        record.Set(slot.Name, Privacy.Withheld);
                    }
                }
            }
        }
    }

    private async Task<T> TellApart<T>(ListReader reader, T answer, bool inWords)
        where T : notnull
    {
        var tree = new AnswerTree(PersonalContent.Names | PersonalContent.Hints);
        var hints = await namesakes.Among(reader, PeopleIn(tree.Records(answer)).Select(static it => it.Member));
        return hints.Count == 0 ? answer : tree.Rewrite(answer, AddHints);

        void AddHints(AnswerRecord record)
        {
            if (record.Shape.Hints is { } all)
            {
                record.Set(all, hints);
            }

            foreach (var slot in record.Shape.Names)
            {
                if (slot.In(record.Original) is not { } person || !hints.TryGetValue(person.Member, out var hint))
                {
                    continue;
                }

                if (inWords)
                {
                    record.Set(slot.Name, NamesakeHint.Name((string)slot.Name.GetValue(record.Original)!, hint));
                }
                else if (record.Shape.Hint is { } beside && slot == record.Shape.Names[0])
                {
                    record.Set(beside, hint);
                }
            }
        }
    }

    private static IEnumerable<Listed> PeopleIn(List<AnswerRecord> records) =>
        records.SelectMany(static it => it.Shape.Names.Select(slot => slot.In(it.Original))).OfType<Listed>();
}
