using Modules.Cases;

namespace Modules.Services;

/// <summary>
/// Lets an agency's contact in by a personal link. Its code travels in the body, and tries count with those of other
/// codes.
/// </summary>
internal sealed class AgencyAccess(AgencyLinks links, CodeTries tries) : IWebFeature
{
    public async Task<Answer<T>> Read<T>(HttpContext context, string? typed, Func<LinkedContact, Task<T?>> read)
        where T : class =>
        await Open(context, typed) switch
        {
            (_, { } refused) => refused,
            ({ } contact, _) => Answers.Found(await read(contact)),
            _ => CommonRefusals.NotFound,
        };

    public async Task<Answer> Act(HttpContext context, string? typed, Func<LinkedContact, Task<Refusal?>> act) =>
        await Open(context, typed) switch
        {
            (_, { } refused) => refused,
            var (contact, _) => Answers.Done(contact is null ? CommonRefusals.NotFound : await act(contact)),
        };

    /// <summary>Whoever issues a link has seen it, so it opens nothing in their browser.</summary>
    private async Task<(LinkedContact? Found, Refused? Refused)> Open(HttpContext context, string? typed)
    {
        var (contact, wait) = await tries.Open(context, typed, code => links.Find(code, context.RequestAborted));
        return
            contact is not null
            && context.User.SignedIn() is { } member
            && await links.IsKeptBy(member, contact, context.RequestAborted)
            ? (null, Answers.Refused(CaseRefusals.CodeOfficer))
            : (contact, wait);
    }
}
