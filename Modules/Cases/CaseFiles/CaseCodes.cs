namespace Modules.Cases;

/// <summary>
/// Lets people without an account into their case. A code is made like a <see cref="Receipt"/>, by the device of whoever hands it
/// out, and tries of both count together.
/// </summary>
public sealed class CaseCodes(CaseService cases, CodeTries tries) : IWebFeature
{
    /// <summary>For <see cref="CaseParty.Secret"/>; null where what was typed is no code.</summary>
    public static string? SecretOf(string? typed) =>
        Receipt.TryRead(typed, out var code) ? CaseCaller.SecretOf(code) : null;

    /// <param name="read">Is given the id of the case, and who comes to it.</param>
    public async Task<Answer<T>> Read<T>(HttpContext context, string? typed, Func<string, CaseCaller, Task<T?>> read)
        where T : class =>
        await Open(context, typed) switch
        {
            (_, { } refused) => refused,
            ({ } party, _) => Answers.Found(await read(party.Id, party.By)),
            _ => CommonRefusals.NotFound,
        };

    /// <inheritdoc cref="Read" />
    public async Task<Answer> Act(HttpContext context, string? typed, Func<string, CaseCaller, Task<Refusal?>> act) =>
        await Open(context, typed) switch
        {
            (_, { } refused) => refused,
            var (party, _) => Answers.Done(party is null ? CommonRefusals.NotFound : await act(party.Id, party.By)),
        };

    /// <summary>Whoever hands out a code has seen it, so it opens nothing in their browser.</summary>
    private async Task<(CodeHolder? Found, Refused? Refused)> Open(HttpContext context, string? typed)
    {
        var (party, wait) = await tries.Open(context, typed, code => cases.ByCode(code, context.RequestAborted));
        return
            party is not null
            && context.User.SignedIn() is { } member
            && await cases.HandsOutCodes(member, party.Id, context.RequestAborted)
            ? (null, Answers.Refused(CaseRefusals.CodeOfficer))
            : (party, wait);
    }
}
