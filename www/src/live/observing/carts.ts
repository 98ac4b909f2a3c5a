/** The keys of the live shop's carts. */

export const CARTS = 120;

export const cartKey = (cart: number): string => `demo-cart-${cart}`;

export const CART_KEYS = Array.from({ length: CARTS }, (_, cart) => cartKey(cart));

export const isCartKey = (key: string): boolean => /^demo-cart-\d+$/.test(key);
