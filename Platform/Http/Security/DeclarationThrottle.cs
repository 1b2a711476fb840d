namespace Platform.Http;

/// <summary>
/// Bounds what an address without a session may declare, apply for or ask about, so that nobody fills the desks or
/// guesses receipts.
/// </summary>
public sealed class DeclarationThrottle(WebSettings settings)
    : AddressThrottle(() => settings.DeclarationsPerAddress),
        IWebFeature;
