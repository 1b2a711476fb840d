using Microsoft.Extensions.Caching.Memory;

namespace Modules.Cases;

/// <summary>
/// Counts the tries of codes and personal links together with those of receipts. A page that is open asks again and again with a
/// code that has let it in, and that is no new try.
/// </summary>
public sealed class CodeTries(DeclarationThrottle throttle) : IWebFeature, IDisposable
{
    private static readonly MemoryCacheEntryOptions WhileOpen = new()
    {
        SlidingExpiration = TimeSpan.FromMinutes(1),
        Size = 1,
    };
    private readonly MemoryCache _opened = new(new MemoryCacheOptions { SizeLimit = 10_000 });

    /// <summary>What the code opens, which is looked for every time. Both are null where it opens nothing.</summary>
    public async Task<(T? Found, Refused? Wait)> Open<T>(
        HttpContext context,
        string? typed,
        Func<string, Task<T?>> find
    )
        where T : class
    {
        var (address, isCode) = (Throttle.AddressOf(context), Receipt.TryRead(typed, out var code));
        if (!_opened.TryGetValue((address, code), out _) && throttle.Count(address) is { } wait)
        {
            return (null, Answers.Refused(CommonRefusals.TooMany, wait));
        }

        var found = isCode ? await find(code!) : null;
        if (found is not null)
        {
            _opened.Set((address, code), true, WhileOpen);
        }

        return (found, null);
    }

    public void Dispose() => _opened.Dispose();
}
