using Platform.Storage.Queries;

namespace Platform.Organisation;

/// <summary>Finds people by a part of their name, by its pinyin, or by a part of their phone number.</summary>
public sealed class MemberFinder(MemberQueries members) : IFeature
{
    public const int MaxWords = 40;

    /// <summary>Pages of names that are read for one search by pinyin. Beyond them, more letters or a character help.</summary>
    private const int MaxPages = 100;

    /// <summary>Fewer digits stand in nearly every number.</summary>
    private const int MinDigits = 3;

    /// <summary>Among the people of these subtrees, whose phone numbers the caller may read.</summary>
    public Task<IReadOnlyList<MemberLine>> InFiles(string[] paths, string words, CancellationToken cancellation)
    {
        Sql among = $"({Sql.AnyOf(paths.Select(static path => (Sql)$"({MemberQueries.Below(path)})"))})";
        var digits = Squeeze(words);
        return digits.Length >= MinDigits && digits.All(char.IsAsciiDigit)
            ? members.Page(
                $"{among} and m.phone like {Like.Word(digits)} escape '!'",
                "",
                null,
                Paging.Default,
                cancellation
            )
            : ByName(among, words, cancellation);
    }

    /// <summary>Among the people of one branch and its groups, by name alone.</summary>
    public Task<IReadOnlyList<MemberLine>> InBranch(HomeBranch branch, string words, CancellationToken cancellation) =>
        ByName(MemberQueries.OnOwnRoster(branch.Id), words, cancellation);

    private async Task<IReadOnlyList<MemberLine>> ByName(Sql among, string words, CancellationToken cancellation)
    {
        var found = new List<MemberLine>(await members.Page(among, words, null, Paging.Default, cancellation));
        var letters = Squeeze(words).Replace('ü', 'v');
        if (letters.Length == 0 || !letters.All(char.IsAsciiLetterLower))
        {
            return found;
        }

        // The database narrows it down by the surname.
        string[] surnames = [.. Pinyin.BeginningWith(letters[0]), letters[..1], letters[..1].ToUpperInvariant()];
        string? after = null;
        for (var page = 0; page < MaxPages && found.Count < Paging.Default; page++)
        {
            var some = await members.Page(
                $"{among} and substr(m.name, 1, 1) in {surnames}",
                "",
                after,
                Paging.Max,
                cancellation
            );
            found.AddRange(some.Where(it => Pinyin.Spells(letters, it.Name)));
            if (some.Count < Paging.Max)
            {
                break;
            }

            after = some[^1].Member;
        }

        return [.. found.DistinctBy(static it => it.Member).Take(Paging.Default)];
    }

    /// <summary>Without what people type between syllables or groups of digits.</summary>
    private static string Squeeze(string words) =>
        string.Concat(PlainText.HalfWidth(words).Where(static it => it is not (' ' or '\'' or '-'))).ToLowerInvariant();
}
