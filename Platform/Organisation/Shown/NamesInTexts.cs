using System.Text.RegularExpressions;

namespace Platform.Organisation;

/// <summary>A text that may name somebody.</summary>
/// <param name="Member">Whom it names, where that was stored.</param>
internal readonly record struct NamingText(string Text, string? Member);

/// <summary>Withholds names that stand in a text. What is stored stays as it is, so a signature still covers it.</summary>
public sealed class NamesInTexts(HubDatabase database, NameRule rule) : IFeature
{
    /// <summary>The texts that have to change for this reader, each with what it becomes.</summary>
    internal async Task<Dictionary<NamingText, string>> Covered(ListReader reader, NamingText[] texts)
    {
        var all = string.Join('\n', texts.Where(static it => it.Member is null).Select(static it => it.Text));
        var choosers = await Choosers(reader, all, [.. texts.Select(static it => it.Member).OfType<string>()]);
        var withheld = await rule.Withheld(reader, choosers.Select(static it => it.Member));
        Chooser[] hidden = [.. choosers.Where(it => withheld.Contains(it.Member))];
        if (hidden is [])
        {
            return [];
        }

        // Of two namesakes, nobody knows which one was typed, so the name is withheld.
        var names = hidden.Select(static it => it.Name).ToHashSet();
        var longestFirst = names.Union(await NamesIn(all)).OrderByDescending(static it => it.Length);
        var pattern = new Regex(string.Join('|', longestFirst.Select(Regex.Escape)));
        return texts.Distinct().ToDictionary(static it => it, Cover);

        string Cover(NamingText it)
        {
            if (it.Member is null)
            {
                return pattern.Replace(it.Text, name => names.Contains(name.Value) ? Privacy.Withheld : name.Value);
            }

            return Array.Find(hidden, person => person.Member == it.Member) switch
            {
                null => it.Text,
                var person when it.Text.Contains(person.Name, StringComparison.Ordinal) => it.Text.Replace(
                    person.Name,
                    Privacy.Withheld,
                    StringComparison.Ordinal
                ),
                // The text has the name that they had then.
                _ => Privacy.Withheld,
            };
        }
    }

    /// <summary>Those who have made a choice and are meant. Whoever holds a post acts under their name.</summary>
    private Task<IReadOnlyList<Chooser>> Choosers(ListReader reader, string text, string[] members)
    {
        var place = reader.Place ?? "/";
        return database.Query<Chooser>(
            $"""
            select m.id as member, m.name from privacy p cross join member m
            where m.id = p.member
                and (p.audience <> 'Members' or exists (select 1 from privacy_conflict c where c.member = m.id))
                and (m.id in {members} or (replace({text}, m.name, '') <> {text} and exists (
                    select 1 from node n where substr(n.path, 1, length({place})) = {place} and n.id in (
                        select node from membership where member = m.id union all select node from past_stay where member = m.id))))
                and not exists (select 1 from office o where o.member = m.id and o.ended_at is null and o.node like 'b-%')
            """
        );
    }

    // 张伟东 must not lose two characters because 张伟 hides.
    private Task<IReadOnlyList<string>> NamesIn(string text) =>
        database.Query<string>($"select distinct name from member where name in {Runs(text)}");

    private static string[] Runs(string text)
    {
        const int LongestName = 4;
        return
        [
            .. (
                from length in Enumerable.Range(3, LongestName - 2)
                from start in Enumerable.Range(0, Math.Max(0, text.Length - length + 1))
                let run = text.Substring(start, length)
                where run.All(char.IsLetter)
                select run
            ).Distinct(),
        ];
    }

    [method: ExplicitConstructor]
    private sealed record Chooser(string Member, string Name);
}
