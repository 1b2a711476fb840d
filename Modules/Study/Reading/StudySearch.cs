using Modules.Meetings;

namespace Modules.Study;

/// <summary>Offers study items to search.</summary>
internal sealed class StudySearch(HubDatabase database, Readership readers, PartSwitches parts)
    : IFeature,
        ISearchSource
{
    public async Task<ChangedArticle[]> Changed(long after, int count, CancellationToken cancellation)
    {
        var items = await database.Query<(string Id, long Changed, DateTimeOffset At, string Title, string Body)>(
            $"""
            select i.id, i.changed, (select min(p.at) from study_place p where p.item = i.id) as at, t.title, t.body
            from study_item i join study_text t on t.item = i.id and t.version = i.version
            where i.changed > {after} order by i.changed limit {count}
            """,
            cancellation
        );
        return
        [
            .. items.Select(static item => new ChangedArticle(
                item.Id,
                item.Changed,
                item.At,
                $"{item.Title}\n{Prose.Plain(item.Body)}"
            )),
        ];
    }

    public async Task<Dictionary<string, ReadableArticle>> Readable(
        Actor actor,
        string[] places,
        CancellationToken cancellation
    )
    {
        if (!(await parts.Read(cancellation)).IsOn(OptionalPart.Study))
        {
            return [];
        }

        var items = await readers.Readable(actor, [.. places.Where(RoomId.IsStudyItem)], cancellation);
        return items.ToDictionary(
            static item => item.Key,
            static item => new ReadableArticle(
                item.Value[0].Title,
                item.Value[0].NodeName,
                item.Value.Min(static place => place.At)
            )
        );
    }

    public async Task<Dictionary<string, string>> Texts(string[] articles, CancellationToken cancellation)
    {
        var texts = await database.Query<(string Item, string Body)>(
            $"""
            select t.item, t.body from study_text t join study_item i on i.id = t.item and i.version = t.version
            where i.id in {articles}
            """,
            cancellation
        );
        return texts.ToDictionary(static text => text.Item, static text => Prose.Plain(text.Body));
    }
}
