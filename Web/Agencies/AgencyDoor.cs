using Grains.Agencies;
using Grains.Rules;
using Microsoft.AspNetCore.Http;
using Web.Api;
using Web.Cases;

namespace Web.Agencies;

/// <summary>Lets an agency's contact in by a personal link. Its code travels in the body, and tries count with those of other codes.</summary>
public sealed class AgencyDoor(AgencyLinks links, CodeTries tries) : IFeature
{
    public async Task<Answer<T>> Read<T>(HttpContext context, string? typed, Func<LinkedContact, Task<T?>> read)
        where T : class => await Open(context, typed) switch
        {
            (_, { } wait) => wait,
            ({ } contact, _) => Answers.Found(await read(contact)),
            _ => Rulebook.NotFound,
        };

    public async Task<Answer> Act(HttpContext context, string? typed, Func<LinkedContact, Task<Refusal?>> act) => await Open(context, typed) switch
    {
        (_, { } wait) => wait,
        var (contact, _) => Answers.Done(contact is null ? Rulebook.NotFound : await act(contact)),
    };

    private Task<(LinkedContact? Found, Refused? Wait)> Open(HttpContext context, string? typed) => tries.Open(context, typed, code => links.Find(code, context.RequestAborted));
}
