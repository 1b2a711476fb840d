namespace Platform.Organisation;

public static class TokenRefusals
{
    public static readonly Refusal Unknown = new(
        "token.unknown",
        "令牌无效：不存在、已过期或已撤销。",
        "The token is unknown, expired or revoked.",
        401
    );

    public static readonly Refusal Scope = new(
        "token.scope",
        "这个令牌不能做这件事。",
        "This token is not allowed to do that.",
        403
    );

    public static readonly Refusal Form = new(
        "token.form",
        "请填写名称，至少选一项权限，有效期最长 365 天。",
        "Give it a name, at least one permission, and a life of up to 365 days.",
        400
    );

    public static readonly Refusal Bot = new(
        "token.bot",
        "机器人只能发消息，只能由群聊的负责人添加。",
        "A bot can only post, and only a leader of the chat can add one.",
        403
    );

    public static readonly Refusal Max = new(
        "token.most",
        "最多同时有 10 个。请先撤销不用的。",
        "There can be 10 at most. Revoke one that you no longer use."
    );
}
