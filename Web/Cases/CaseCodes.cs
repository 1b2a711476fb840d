using Grains.Cases;
using Grains.Rules;
using Microsoft.AspNetCore.Http;
using Web.Api;
using Web.Declarations;
using Web.Security;

namespace Web.Cases;

/// <summary>
/// Lets people without an account into their case. A code is made like a <see cref="Receipt"/>, by the device of whoever hands it
/// out, and tries of both count together.
/// </summary>
public sealed class CaseCodes(CaseService cases, DeclarationThrottle throttle) : IFeature
{
    /// <summary>For <see cref="CaseParty.Secret"/>; null where what was typed is no code.</summary>
    public static string? SecretOf(string? typed) => Receipt.TryRead(typed, out var code) ? CaseCaller.SecretOf(code) : null;

    /// <param name="read">Is given the id of the case, and who comes to it.</param>
    public async Task<Answer<T>> Read<T>(HttpContext context, string? typed, Func<string, CaseCaller, Task<T?>> read)
        where T : class => Wait(context) is { } refused ? refused : await Find(context, typed) is var (id, by) ? Answers.Found(await read(id, by)) : Rulebook.NotFound;

    /// <inheritdoc cref="Read" />
    public async Task<Answer> Act(HttpContext context, string? typed, Func<string, CaseCaller, Task<Refusal?>> act) =>
        Wait(context) is { } refused ? refused : Answers.Done(await Find(context, typed) is var (id, by) ? await act(id, by) : Rulebook.NotFound);

    private Refused? Wait(HttpContext context) => throttle.Count(Throttle.AddressOf(context)) is { } wait ? Answers.Refused(Rulebook.TooMany, wait) : null;

    private async Task<(string Id, CaseCaller By)?> Find(HttpContext context, string? typed) =>
        Receipt.TryRead(typed, out var code) ? await cases.ByCode(code, context.RequestAborted) : null;
}
