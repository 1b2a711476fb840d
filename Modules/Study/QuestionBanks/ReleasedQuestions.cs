using System.Text.Json;

namespace Modules.Study;

/// <summary>
/// The questions of released study items, from which an officer picks some for a meeting's quiz. They come with their
/// answers, so an officer gets only those that they oversee or have answered themselves.
/// </summary>
[Tags("Study")]
[PartOf(OptionalPart.Study)]
[OpenToUnconfirmed]
internal sealed class ReleasedQuestions : IRoutes
{
    private const int MaxShown = 50;

    public void Map(IEndpointRouteBuilder api) => api.MapLazyGet("/question-banks/released", Find);

    private static async Task<Answer<QuizQuestion[]>> Find(
        Acting acting,
        Readership readers,
        HubDatabase database,
        string? q,
        CancellationToken cancellation
    )
    {
        if (acting.Actor.Offices.All(static it => OutsideTree.IsOutside(it.Path)))
        {
            return RightRefusals.OfficerOnly;
        }

        var items = await readers.Recent(acting, followed: true, cancellation);
        string[] overseen =
        [
            .. (await readers.Readable(acting, items, cancellation))
                .Where(it => StudyRules.AuthorizeOversee(acting, it.Value[0].Path) is null)
                .Select(static it => it.Key),
        ];
        var rows = await database.Query<(string Item, string Body)>(
            $"""
            select item, body from quiz_question q
            where item in {items} and (item in {overseen} or {QuizSheets.IsAnsweredBy(acting.Actor.Member)})
            order by id
            """,
            cancellation
        );
        return rows.OrderBy(it => Array.IndexOf(items, it.Item))
            .Select(static it => JsonSerializer.Deserialize<QuizQuestion>(it.Body)!)
            .Where(it => it.Text.Contains(PlainText.Clean(q), StringComparison.OrdinalIgnoreCase))
            .Take(MaxShown)
            .ToArray();
    }
}
