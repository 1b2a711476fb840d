namespace Platform.Core;

/// <summary>The ways to people's pockets, in the order in which they are tried. The names are stored.</summary>
public enum DeliveryChannel
{
    WeCom,
    DingTalk,
    Feishu,
    WebPush,
    Mail,

    /// <summary>Follows one of the others, where an officer asked for it.</summary>
    Sms,
}
